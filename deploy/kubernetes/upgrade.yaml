# Migrates the store to a new release. Stop all instances first, as README.md describes.
apiVersion: batch/v1
kind: Job
metadata:
  name: postern-upgrade
  namespace: postern
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: { app.kubernetes.io/name: postern-job }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: postern
          image: registry.example.org/postern:0.8.0
          args: [upgrade]
          envFrom:
            - configMapRef: { name: postern }
            - secretRef: { name: postern }
            - secretRef: { name: postern-bucket }
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: backups, mountPath: /data/backups }
      volumes:
        - name: data
          emptyDir: {}
        - name: backups
          persistentVolumeClaim: { claimName: postern-upgrade }
---
# Keeps the backup from before the migration at hand for going back. The Job also uploads it to the bucket.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: postern-upgrade
  namespace: postern
spec:
  accessModes: [ReadWriteOnce]
  resources:
    # Enough for a million accounts.
    requests: { storage: 5Gi }

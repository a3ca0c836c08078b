# Restores a backup from the bucket. Stop all instances first, and apply this file as README.md describes, which fills
# in the names of the files to download.
apiVersion: batch/v1
kind: Job
metadata:
  name: postern-restore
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
      initContainers:
        - name: download
          image: docker.io/rclone/rclone:1.73.3
          args: [copy, "$(POSTERN_BACKUP_BUCKET)", /data/download, --include, "PATTERN"]
          envFrom:
            - configMapRef: { name: postern }
            - secretRef: { name: postern-bucket }
          # rclone reads s3://bucket as a path on a remote named "s3", which these variables define.
          env:
            - { name: RCLONE_CONFIG, value: /dev/null }
            - { name: RCLONE_CONFIG_S3_TYPE, value: s3 }
            - { name: RCLONE_CONFIG_S3_PROVIDER, value: Other }
            - { name: RCLONE_CONFIG_S3_ENV_AUTH, value: "true" }
            - { name: RCLONE_CONFIG_S3_REGION, value: $(AWS_REGION) }
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
      containers:
        - name: postern
          image: registry.example.org/postern:0.8.0
          args: [restore, /data/download, --replace]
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
      volumes:
        - name: data
          emptyDir: {}

# Two instances that share a Redis.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postern
  namespace: postern
spec:
  replicas: 2
  selector:
    matchLabels: { app.kubernetes.io/name: postern }
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels: { app.kubernetes.io/name: postern }
    spec:
      # Long enough for POSTERN_DRAIN, plus 10 seconds for requests in progress and 10 seconds for emails.
      terminationGracePeriodSeconds: 50
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - &spread
          topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: postern }
          # Ignores pods of the previous version during a rolling update.
          matchLabelKeys: [pod-template-hash]
        - <<: *spread
          topologyKey: kubernetes.io/hostname
      containers:
        - name: postern
          image: registry.example.org/postern:0.8.0
          envFrom:
            - configMapRef: { name: postern }
            - secretRef: { name: postern }
            - secretRef: { name: postern-bucket }
          ports:
            - { name: http, containerPort: 3000 }
          # Postern listens once Redis is reachable, and waits up to 60 seconds for it (redis.start_wait).
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 45
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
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
---
# Keeps one instance running while nodes are drained.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: postern
  namespace: postern
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: { app.kubernetes.io/name: postern }

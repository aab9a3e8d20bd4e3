apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: growr
  labels:
    app.kubernetes.io/name: growr
spec:
  serviceName: growr
  # The data belongs to one process. For several, see ../kubernetes-cluster.
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: growr
  template:
    metadata:
      labels:
        app.kubernetes.io/name: growr
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      # Otherwise the service adds variables that begin with GROWR_.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        # "Always" would open the node's keys to the group at each start, and the node refuses such keys.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: node
          image: growr
          # This is the default. It is named so that applying this file undoes maintenance.yaml.
          command: [growr, run]
          envFrom:
            - configMapRef:
                name: growr
            - secretRef:
                name: growr
          ports:
            - name: api
              containerPort: 8443
            - name: peers
              containerPort: 49737
            - name: metrics
              containerPort: 9464
          # The first start after an upgrade may read the whole journal, so it gets an hour.
          startupProbe:
            httpGet:
              path: /health/live
              port: api
              scheme: HTTPS
            periodSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet:
              path: /health/live
              port: api
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: api
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 6
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tls
              mountPath: /tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tls
          secret:
            secretName: growr-tls
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        # A class with disks: databases lose data on network file systems.
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi

# What a member has besides ../kubernetes/node.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: growr
spec:
  serviceName: growr-members
  replicas: 3
  # Otherwise one member that cannot start keeps the others from starting.
  podManagementPolicy: Parallel
  # An upgrade stops all members first, so Kubernetes must never roll one: see docs/operating/deploy.md.
  updateStrategy:
    type: OnDelete
  minReadySeconds: 15
  template:
    spec:
      affinity:
        podAntiAffinity:
          # Two of three members on one machine would take the majority with them.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: growr
      containers:
        - name: node
          # Files of a secret belong to root and are open to the pod's group, whatever mode is asked for. The node
          # refuses such a key, so it gets a private copy in memory.
          command:
            - sh
            - -c
            - install -m 600 /members/shared.key /private/shared.key && exec growr run
          env:
            - name: GROWR_MEMBER
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # The pod's own address. A name can point to the previous pod for a while, and a service answers for a
            # member that is dead.
            - name: GROWR_CLUSTER
              value: $(POD_IP):4053
            - name: GROWR_CLUSTER_HTTP
              value: $(POD_IP):4054
            - name: GROWR_SEED_DNS
              value: growr-members
            - name: GROWR_KEY_FILE
              value: /private/shared.key
            - name: GROWR_CLUSTER_CERTIFICATE
              value: /members/member.pem
            - name: GROWR_CLUSTER_KEY
              value: /members/member.key
            - name: GROWR_CLUSTER_AUTHORITY
              value: /members/members-ca.pem
          ports:
            - name: members
              containerPort: 4053
            - name: members-http
              containerPort: 4054
          lifecycle:
            preStop:
              # A service does not retry, and sends requests for some seconds after a pod was told to end.
              exec:
                command: [sleep, "15"]
          volumeMounts:
            - name: members
              mountPath: /members
              readOnly: true
            - name: private
              mountPath: /private
      volumes:
        - name: members
          secret:
            secretName: growr-members
            defaultMode: 0440
        - name: private
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi

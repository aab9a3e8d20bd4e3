# A patch that starts one pod without the node, for commands that need it stopped: see docs/operating/deploy.md.
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: node
          command:
            - sh
            - -c
            - |
              [ ! -e /members/shared.key ] || install -m 600 /members/shared.key /private/shared.key
              trap exit TERM
              sleep infinity & wait
          startupProbe: null
          livenessProbe: null
          readinessProbe: null

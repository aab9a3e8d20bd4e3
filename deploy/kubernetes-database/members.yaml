# How members reach the database. CloudNativePG makes both secrets, and points the service at the primary.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: growr
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - name: DATABASE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: growr-database-app
                  key: password
            - name: GROWR_DATABASE
              value: >-
                Host=growr-database-rw;Database=growr;Username=growr;Password=$(DATABASE_PASSWORD);
                SSL Mode=VerifyFull;Root Certificate=/database/ca.crt
          volumeMounts:
            - name: database
              mountPath: /database
              readOnly: true
      volumes:
        - name: database
          secret:
            secretName: growr-database-ca
            # The secret also holds the authority's key, which members must not have.
            items:
              - key: ca.crt
                path: ca.crt

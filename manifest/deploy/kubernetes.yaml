# UNTESTED: we have never applied this file to a cluster.
# It runs two replicas that share your PostgreSQL database.
# Create the secret from a file with the settings from docs/settings.md, one NAME=value per line:
#   kubectl create secret generic plenary --from-env-file=plenary.env
# The file needs PLENARY_DATABASE_URL, PLENARY_URL and the platforms' credentials. Terminate TLS in your ingress.
# With PLENARY_FILE_QUOTA, the ingress must accept requests of 101 MB under /files/.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # Holds the keys of encrypted votes. All replicas share it. Exclude it from backups and snapshots.
  name: plenary-keys
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 100Mi
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # Holds the hourly backups. All replicas share it. docs/backups.md says how large it must be.
  name: plenary-backups
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: plenary
  labels: &labels
    app: plenary
spec:
  replicas: 2
  selector:
    matchLabels: *labels
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels: *labels
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false # the Service would add variables that look like our settings
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch # otherwise each new pod makes the keys group-readable
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        # Only the owner may access the keys folder, but fsGroup adds group permissions on some volumes.
        - name: keys
          image: plenary
          command: [/bin/sh, -c, "mkdir -p /keys/sealed && chmod -R go= /keys/sealed"]
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: keys
              mountPath: /keys
      containers:
        - name: plenary
          image: plenary
          envFrom:
            - secretRef:
                name: plenary
          env:
            - name: PLENARY_KEYS
              value: /keys/sealed
            - name: PLENARY_BACKUPS
              value: /backups
          ports:
            - name: http
              containerPort: 3978
            - name: metrics
              containerPort: 9464
          startupProbe:
            httpGet: &alive
              path: /healthz
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: *alive
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
            timeoutSeconds: 4
          lifecycle:
            preStop: # waits until the Service stops sending requests to this pod
              exec:
                command: [/bin/sleep, "5"]
          resources:
            requests:
              cpu: 100m
              memory: 200Mi
            limits:
              memory: 512Mi
          securityContext: *confined
          volumeMounts:
            - name: keys
              mountPath: /keys
            - name: backups
              mountPath: /backups
            - name: data
              mountPath: /var/lib/plenary
            - name: scratch
              mountPath: /tmp
      volumes:
        - name: keys
          persistentVolumeClaim:
            claimName: plenary-keys
        - name: backups
          persistentVolumeClaim:
            claimName: plenary-backups
        - name: data
          emptyDir: {}
        - name: scratch
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: plenary
spec:
  selector:
    app: plenary
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: plenary
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: plenary

# Which built-in roles get access to which CRDs.
view: [backuplocations.davit.io, etcdmaintenances.davit.io, etcdrestores.davit.io, etcdsnapshots.davit.io, etcdsnapshotschedules.davit.io]
# None: a snapshot contains every Secret in a cluster, and a BackupLocation decides who receives it.
edit: []
admin: []

# Which built-in roles get access to which CRDs.
view: [backuplocations.davit.io, backuprundeletions.davit.io, backupruns.davit.io, backups.davit.io, restores.davit.io, storedruns.davit.io]
# None: new runs expire old backups, which should survive mistakes by users who edit workloads.
edit: []
# The admission policies check that the author of a Backup, Restore or BackupRunDeletion has the permissions that it takes. No role may write BackupLocations: one sends
# objects that its author may not read, and requests from the operator's network, to a server of the author's choice.
admin: [backuprundeletions.davit.io, backupruns.davit.io, backups.davit.io, restores.davit.io]

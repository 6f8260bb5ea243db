# Which built-in roles get access to which CRDs.
view: []
edit: []
admin: []

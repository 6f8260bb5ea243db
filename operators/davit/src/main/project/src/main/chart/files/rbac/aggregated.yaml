# Which built-in roles get access to which CRDs.
view: [webpages.example.com]
# For a WebPage the operator creates only what the role edit may create itself, in the same namespace. Check that again when it does more.
edit: [webpages.example.com]
admin: []

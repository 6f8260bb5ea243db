# Which built-in roles get access to which CRDs.
view: [webpages.example.com]
# The operator only creates objects that the edit role can already create in the same namespace. Review this if you extend it.
edit: [webpages.example.com]
admin: []

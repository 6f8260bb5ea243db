package org.example.namespaces;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class NamespacesApplication {}

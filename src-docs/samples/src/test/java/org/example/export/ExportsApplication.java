package org.example.export;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class ExportsApplication {}

package io.davit.test.ports;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class PortsApplication {}

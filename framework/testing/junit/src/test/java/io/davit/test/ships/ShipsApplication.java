package io.davit.test.ships;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class ShipsApplication {}

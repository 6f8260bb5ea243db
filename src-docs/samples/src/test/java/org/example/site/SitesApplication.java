package org.example.site;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class SitesApplication {}

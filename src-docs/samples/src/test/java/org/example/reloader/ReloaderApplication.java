package org.example.reloader;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class ReloaderApplication {}

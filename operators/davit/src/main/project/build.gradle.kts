#if crd
import io.fabric8.java.generator.Config
import io.fabric8.java.generator.FileJavaGenerator
#end
import org.springframework.boot.gradle.plugin.SpringBootPlugin
#if crd

buildscript {
    repositories.mavenCentral()
    dependencies.classpath("io.fabric8:java-generator-core:@java-generator.version@")
}
#end

plugins {
    java
#if kotlin
    kotlin("jvm") version "@kotlin.version@"
    kotlin("plugin.spring") version "@kotlin.version@"
#end
    id("org.springframework.boot") version "@spring-boot-gradle-plugin.version@"
    // Generates CustomResourceDefinitions, a Helm chart, plain manifests and an OLM bundle from the classes.
    id("io.davit") version "@project.version@"
}

group = "com.example"
version = "0.1.0-SNAPSHOT"

java {
    toolchain.languageVersion = JavaLanguageVersion.of(@maven.compiler.release@)
}
#if kotlin

kotlin {
    // These make constraints visible on constructor properties and on type arguments.
    compilerOptions.freeCompilerArgs.addAll("-Xannotation-default-target=param-property", "-Xemit-jvm-type-annotations")
}
#end

dependencies {
    for (bom in listOf(SpringBootPlugin.BOM_COORDINATES, "io.davit:davit-bom:@project.version@")) {
        implementation(platform(bom))
        developmentOnly(platform(bom))
    }
#if standalone
    implementation("io.davit:davit-standalone-spring-boot-starter")
#else
    implementation("io.davit:davit-operator-spring-boot-starter")
#end
#if kotlin
    // The Kubernetes client uses Jackson 2.
    implementation("com.fasterxml.jackson.module:jackson-module-kotlin")
#end

#if hosted
    // An embedded API server and live reload. They are excluded from the packaged jar.
    developmentOnly("io.davit:davit-development")
    developmentOnly("org.springframework.boot:spring-boot-devtools")

#end
    testImplementation("io.davit:davit-operator-test")
    testImplementation("org.springframework.boot:spring-boot-starter-test")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}
#if crd

// Generates classes from the CRDs. Davit's plugin ships these CRDs unchanged.
val crds = layout.projectDirectory.dir("src/main/api")
val generateCrdClasses = tasks.register("generateCrdClasses") {
    val source = crds.asFile
    val target = layout.buildDirectory.dir("generated/sources/crds").get().asFile
    inputs.dir(source)
    outputs.dir(target)
    doLast {
        target.deleteRecursively()
        FileJavaGenerator(Config.builder().build(), source).run(target)
    }
}

sourceSets.main {
    java.srcDir(generateCrdClasses)
}
#end

davit {
#if crd
    crdSources.from(crds)
#end
    // Kubernetes types in a spec, such as a pod template, keep their required fields and list keys in the CRD.
    strictEmbeddedTypes = true
#if standalone
    // The Helm chart runs the application as its own API server, and not as an operator of the cluster.
    standaloneChart = true
#end
}

tasks.test {
    useJUnitPlatform()
    // Tests end before the optimizing JIT compiler pays off. The embedded API server loads native libraries.
    jvmArgs("-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=128m", "--enable-native-access=ALL-UNNAMED")
}

// The Dockerfile expects a single jar.
tasks.jar {
    enabled = false
}

// Netty loads native libraries: without this, java -jar warns at each start.
tasks.bootJar {
    manifest.attributes("Enable-Native-Access" to "ALL-UNNAMED")
}

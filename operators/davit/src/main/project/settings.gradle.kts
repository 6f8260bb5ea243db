pluginManagement {
    repositories {
#if bundled
        maven(".davit/repository")
#end
        mavenCentral()
        gradlePluginPortal()
    }
}

dependencyResolutionManagement {
    repositories {
#if bundled
        // Davit's libraries, because this version is not published.
        maven(".davit/repository")
#end
        mavenCentral()
    }
}

rootProject.name = "web-pages"

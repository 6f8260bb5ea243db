package io.davit.test;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Caches the class metadata of configurations across all contexts of an application. Spring's own cache is cleared
 * after each startup.
 */
final class ClassMetadataCache implements MetadataReaderFactory {

    /** Spring Boot uses a bean of this name, if there is one. */
    private static final String BEAN = "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private final MetadataReaderFactory files;
    private final Map<String, MetadataReader> readers = new ConcurrentHashMap<>();

    ClassMetadataCache(ClassLoader loader) {
        this.files = MetadataReaderFactory.create(loader);
    }

    void register(BeanDefinitionRegistry beans) {
        beans.registerBeanDefinition(BEAN, new RootBeanDefinition(MetadataReaderFactory.class, () -> this));
    }

    @Override
    public MetadataReader getMetadataReader(String className) throws IOException {
        MetadataReader reader = readers.get(className);
        if (reader == null) {
            reader = files.getMetadataReader(className);
            readers.put(className, reader);
        }
        return reader;
    }

    @Override
    public MetadataReader getMetadataReader(Resource resource) throws IOException {
        return files.getMetadataReader(resource);
    }

    @Override
    public ResourceLoader getResourceLoader() {
        return files.getResourceLoader();
    }
}

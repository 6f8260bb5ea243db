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
    private static final String BEAN_NAME =
            "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private final MetadataReaderFactory readerFactory;
    private final Map<String, MetadataReader> readersByClassName = new ConcurrentHashMap<>();

    ClassMetadataCache(ClassLoader loader) {
        this.readerFactory = MetadataReaderFactory.create(loader);
    }

    void register(BeanDefinitionRegistry beans) {
        beans.registerBeanDefinition(BEAN_NAME, new RootBeanDefinition(MetadataReaderFactory.class, () -> this));
    }

    @Override
    public MetadataReader getMetadataReader(String className) throws IOException {
        MetadataReader reader = readersByClassName.get(className);
        if (reader == null) {
            reader = readerFactory.getMetadataReader(className);
            readersByClassName.put(className, reader);
        }
        return reader;
    }

    @Override
    public MetadataReader getMetadataReader(Resource resource) throws IOException {
        return readerFactory.getMetadataReader(resource);
    }

    @Override
    public ResourceLoader getResourceLoader() {
        return readerFactory.getResourceLoader();
    }
}

package io.davit.image;

import com.google.cloud.tools.jib.api.Credential;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.RegistryAuthenticationFailedException;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.RegistryUnauthorizedException;
import com.google.cloud.tools.jib.blob.Blob;
import com.google.cloud.tools.jib.blob.BlobDescriptor;
import com.google.cloud.tools.jib.blob.Blobs;
import com.google.cloud.tools.jib.event.EventHandlers;
import com.google.cloud.tools.jib.frontend.CredentialRetrieverFactory;
import com.google.cloud.tools.jib.hash.Digests;
import com.google.cloud.tools.jib.http.FailoverHttpClient;
import com.google.cloud.tools.jib.image.json.V22ManifestListTemplate;
import com.google.cloud.tools.jib.image.json.V22ManifestListTemplate.ManifestDescriptorTemplate;
import com.google.cloud.tools.jib.image.json.V22ManifestTemplate;
import com.google.cloud.tools.jib.registry.RegistryClient;
import com.google.cloud.tools.jib.registry.credentials.CredentialRetrievalException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarFile;

/**
 * Pushes images of several platforms under one tag. Jib's own multi-platform builds give every platform the same layers,
 * so this class uses its registry client directly.
 */
public final class ImageRegistry {

    private static final String USERNAME_VARIABLE = "DAVIT_REGISTRY_USERNAME";
    private static final String PASSWORD_VARIABLE = "DAVIT_REGISTRY_PASSWORD";

    private ImageRegistry() {}

    public static ImageReference parseReference(String reference) throws ImageBuildException {
        try {
            return ImageReference.parse(reference);
        } catch (InvalidImageReferenceException e) {
            throw new ImageBuildException(
                    "invalid image reference \"%s\"; expected [REGISTRY/]NAME[:TAG] with a lowercase name"
                            .formatted(reference));
        }
    }

    /** Returns the reference with the digest of the index. The tag is written last, so a failed push leaves it as it was. */
    public static String push(ImageReference name, Map<Architecture, SavedImage> images) throws IOException {
        FailoverHttpClient http = new FailoverHttpClient(isLoopback(name), false, event -> {});
        try {
            RegistryClient registry = logIn(name, http);
            V22ManifestListTemplate index = new V22ManifestListTemplate();
            for (var image : new TreeMap<>(images).entrySet()) {
                ManifestDescriptorTemplate manifest = pushByDigest(registry, image.getValue());
                manifest.setPlatform(image.getKey().toString(), "linux");
                index.addManifest(manifest);
            }
            return name + "@" + registry.pushManifest(index, name.getQualifier());
        } catch (RegistryUnauthorizedException | RegistryAuthenticationFailedException e) {
            throw new ImageBuildException(
                    "cannot push %s (run docker login, or set %s and %s)"
                            .formatted(name, USERNAME_VARIABLE, PASSWORD_VARIABLE),
                    e);
        } catch (IOException | RegistryException | CredentialRetrievalException e) {
            throw new ImageBuildException("cannot push " + name, e);
        } finally {
            http.shutDown();
        }
    }

    private static RegistryClient logIn(ImageReference name, FailoverHttpClient http)
            throws IOException, RegistryException, CredentialRetrievalException {
        String username = System.getenv().getOrDefault(USERNAME_VARIABLE, "");
        Optional<Credential> credential = username.isEmpty()
                ? findDockerCredential(name)
                : Optional.of(Credential.from(username, System.getenv().getOrDefault(PASSWORD_VARIABLE, "")));
        RegistryClient registry = RegistryClient.factory(
                        EventHandlers.NONE, name.getRegistry(), name.getRepository(), http)
                .setCredential(credential.orElse(null))
                .setUserAgent("davit")
                .newRegistryClient();
        if (!registry.doPushBearerAuth()
                && credential.isPresent()
                && !credential.get().isOAuth2RefreshToken()) {
            registry.configureBasicAuth();
        }
        return registry;
    }

    private static ManifestDescriptorTemplate pushByDigest(RegistryClient registry, SavedImage image)
            throws IOException, RegistryException {
        V22ManifestTemplate manifest = new V22ManifestTemplate();
        try (TarFile archive = new TarFile(image.file())) {
            for (String name : image.layerEntryNames()) {
                BlobDescriptor layer = pushBlob(registry, archive, name);
                manifest.addLayer(layer.getSize(), layer.getDigest());
            }
            BlobDescriptor configuration = pushBlob(registry, archive, image.configurationEntryName());
            manifest.setContainerConfiguration(configuration.getSize(), configuration.getDigest());
        }
        BlobDescriptor content = Digests.computeDigest(manifest);
        registry.pushManifest(manifest, content.getDigest().toString());
        ManifestDescriptorTemplate descriptor = new ManifestDescriptorTemplate();
        descriptor.setMediaType(manifest.getManifestMediaType());
        descriptor.setSize(content.getSize());
        descriptor.setDigest(content.getDigest().toString());
        return descriptor;
    }

    private static BlobDescriptor pushBlob(RegistryClient registry, TarFile archive, String name)
            throws IOException, RegistryException {
        Blob blob = Blobs.from(out -> SavedImage.openEntry(archive, name).transferTo(out), /* retryable= */ true);
        BlobDescriptor descriptor = blob.writeTo(OutputStream.nullOutputStream());
        if (registry.checkBlob(descriptor.getDigest()).isEmpty()) {
            registry.pushBlob(descriptor.getDigest(), blob, null, bytes -> {});
        }
        return descriptor;
    }

    /** Returns the credential from Docker's configuration file, or from a credential helper that it names. */
    static Optional<Credential> findDockerCredential(ImageReference image) throws CredentialRetrievalException {
        CredentialRetrieverFactory credentials = CredentialRetrieverFactory.forImage(image, event -> {});
        String directory = System.getenv().getOrDefault("DOCKER_CONFIG", "");
        return (directory.isEmpty()
                        ? credentials.dockerConfig()
                        : credentials.dockerConfig(Path.of(directory, "config.json")))
                .retrieve();
    }

    /** As in Docker, only a registry on loopback may use plain HTTP or an untrusted certificate. */
    static boolean isLoopback(ImageReference image) {
        return Set.of("localhost", "127.0.0.1").contains(image.getRegistry().split(":", 2)[0]);
    }
}

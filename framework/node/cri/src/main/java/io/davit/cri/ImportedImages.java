package io.davit.cri;

import io.davit.cri.api.ContainerdImage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one import added to containerd's image store, which others may change at the same time.
 *
 * @param names the names that the images have in the archive
 * @param placeholders the temporary names, at least one for each image
 */
record ImportedImages(List<String> names, List<String> placeholders, int imageCount) {

    /** @param repository the repository of the placeholders, which is unique to the import */
    static ImportedImages between(List<ContainerdImage> before, List<ContainerdImage> after, String repository) {
        List<ContainerdImage> placeholders = after.stream()
                .filter(image -> image.name().startsWith(repository))
                .toList();
        Set<String> digests = placeholders.stream().map(ContainerdImage::digest).collect(Collectors.toSet());
        List<String> names = after.stream()
                .filter(image -> digests.contains(image.digest()) && !before.contains(image))
                .map(ContainerdImage::name)
                // The CRI plugin adds each image's ID as a name.
                .filter(name -> !name.startsWith(ImageArchive.PLACEHOLDER_REGISTRY) && !name.startsWith("sha256:"))
                .toList();
        return new ImportedImages(
                names, placeholders.stream().map(ContainerdImage::name).toList(), digests.size());
    }
}

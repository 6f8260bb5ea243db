package io.davit.operator.runtime.kubeconfig;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The kubeconfig file that defines an entry. The entry's paths are relative to it. */
record SourceFile(Path path) {

    Path resolve(String referenced) {
        return path.toAbsolutePath().resolveSibling(referenced);
    }

    String read(String referenced) {
        Path file = resolve(referenced);
        try {
            return KubeconfigParser.readText("the file " + file, file);
        } catch (KubeconfigException e) {
            throw new KubeconfigException(e.problem() + " (referenced by " + this + ")", e.remedy(), e.getCause());
        }
    }

    /** Returns the PEM that is embedded in {@code field-data} or referenced by {@code field}, or an empty string. */
    String readPem(String field, @Nullable String data, @Nullable String referenced) {
        if (data == null || data.isEmpty()) {
            return referenced == null || referenced.isEmpty() ? "" : read(referenced);
        }
        try {
            // fabric8 also accepts PEM that is not encoded.
            return data.contains("-----BEGIN")
                    ? data
                    : new String(Base64.getMimeDecoder().decode(data), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException ignored) {
            throw newException("has " + field + "-data that is not valid base64", "");
        }
    }

    KubeconfigException newException(String description, String remedy) {
        return new KubeconfigException(this + " " + description, remedy, null);
    }

    @Override
    public String toString() {
        return "the kubeconfig " + path;
    }
}

package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.admission.migration.KindResolver.Target;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the expressions that take a container image reference apart. */
final class ImageReferenceExpressions {

    static final String METHOD_NAMES_REGEX = "registry|repository|tag|digest|identifier|containsDigest";

    private static final String HOST_REGEX_LITERAL = "'^([^/]*[.:][^/]*|localhost)/'";

    private ImageReferenceExpressions() {}

    /** Returns Kyverno's {@code images}, which maps each type of container and each container name to an image. */
    static CelValue imagesVariable(VariableScope scope) {
        if (!scope.targets().stream().allMatch(Target::isPod)) {
            throw new NotConvertibleException("the variable images is supported only in rules for pods");
        }
        String image = "container.image";
        String parts =
                "{'registry': %s, 'path': %s, 'name': %s[0], ?'tag': optional.ofNonZeroValue(%s), ?'digest': %s.split('@')[?1]}"
                        .formatted(
                                registryExpr(image, "docker.io"),
                                pathExpr(image),
                                nameAndTagExpr(image),
                                tagExpr(image),
                                image);
        String spec = scope.forVariableSubstitution()
                        .resolveVariable(VariableScope.OBJECT_VARIABLE)
                        .cel() + ".spec";
        String images = spec
                + ".transformMap(field, containers, field in ['containers', 'initContainers', 'ephemeralContainers'],"
                + " containers.transformMapEntry(i, container, {container.name: " + parts + "}))";
        JsonShape reference = JsonShape.of(Kind.MAP, part -> switch (part) {
            case "registry", "path", "name" -> JsonShape.of(Kind.LITERAL).withPresence(JsonShape.Presence.REQUIRED);
            case "tag", "digest" -> JsonShape.of(Kind.LITERAL);
            default ->
                throw new NotConvertibleException("the field '" + part + "' of the variable images is not supported");
        });
        return CelValue.of(
                scope.draft().variables().declare("images", images),
                JsonShape.of(Kind.MAP, _ -> JsonShape.of(Kind.MAP, _ -> reference))
                        .withRequiredField("containers"));
    }

    /** Translates a method of the images in Kyverno's CEL library, which spells out Docker Hub's defaults. */
    static Optional<String> translateMethod(String image, String name) {
        String onHub = "(!%s.matches(%s) || %s.matches('^(index[.])?docker[.]io/'))"
                .formatted(image, HOST_REGEX_LITERAL, image);
        return Optional.ofNullable(
                switch (name) {
                    case "registry" -> onHub + " ? 'index.docker.io' : " + image + ".split('/')[0]";
                    case "repository" ->
                        "(%s && !%s.contains('/') ? 'library/' : '') + %s"
                                .formatted(onHub, pathExpr(image), pathExpr(image));
                    case "containsDigest" -> image + ".contains('@')";
                    case "digest" -> image + ".split('@')[?1].orValue('')";
                    case "tag" -> image + ".contains('@') ? '' : " + nameAndTagExpr(image) + "[?1].orValue('latest')";
                    case "identifier" ->
                        image + ".split('@')[?1].orValue(" + nameAndTagExpr(image) + "[?1].orValue('latest'))";
                    default -> null;
                });
    }

    /** Returns a map with the result of each {@link #translateMethod}. */
    static String partsExpr(String image) {
        return Stream.of(METHOD_NAMES_REGEX.split("\\|", -1))
                .map(name -> Cel.stringLiteral(name) + ": dyn("
                        + translateMethod(image, name).orElseThrow() + ")")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String registryExpr(String image, String fallback) {
        return "%s.matches(%s) ? %s.split('/')[0] : '%s'".formatted(image, HOST_REGEX_LITERAL, image, fallback);
    }

    private static String pathExpr(String image) {
        return "%s.substring(%s.find(%s).size()).find('^[^:@]*')".formatted(image, image, HOST_REGEX_LITERAL);
    }

    private static String nameAndTagExpr(String image) {
        return image + ".split('@')[0].find('[^/]*$').split(':')";
    }

    private static String tagExpr(String image) {
        return nameAndTagExpr(image) + "[?1].orValue(" + image + ".contains('@') ? '' : 'latest')";
    }
}

package io.davit.cel.library;

import dev.cel.common.types.CelType;
import io.davit.cel.value.Failure;
import io.davit.cel.value.Opaque;
import io.davit.cel.value.PlainList;
import io.davit.cel.value.PlainMap;
import io.davit.model.text.UnreadableException;
import io.davit.model.text.Url;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The CEL functions for URLs.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-url-library">Kubernetes URL library</a>
 */
final class UrlLibrary {

    private record UrlValue(Url url, String text) implements Opaque {
        @Override
        public String typeName() {
            return "kubernetes.URL";
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof UrlValue same && text.equals(same.text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    private UrlLibrary() {}

    static List<io.davit.cel.library.Function> functions() {
        return List.of(
                io.davit.cel.library.Function.named("url")
                        .global("string_to_url", Types.URL, List.of(Types.STRING), a -> parse((String) a[0]))
                        .build(),
                io.davit.cel.library.Function.named("isURL")
                        .global("is_url_string", Types.BOOL, List.of(Types.STRING), a -> Url.isRequest((String) a[0]))
                        .build(),
                accessorFunction("getScheme", "url_get_scheme", Types.STRING, Url::scheme),
                accessorFunction("getHost", "url_get_host", Types.STRING, Url::host),
                accessorFunction("getHostname", "url_get_hostname", Types.STRING, Url::hostname),
                accessorFunction("getPort", "url_get_port", Types.STRING, Url::port),
                accessorFunction("getEscapedPath", "url_get_escaped_path", Types.STRING, Url::escapedPath),
                accessorFunction(
                        "getQuery",
                        "url_get_query",
                        Types.map(Types.STRING, Types.STRING_LIST),
                        UrlLibrary::parseQuery));
    }

    private static io.davit.cel.library.Function accessorFunction(
            String name, String id, CelType result, Function<Url, Object> accessor) {
        return io.davit.cel.library.Function.named(name)
                .member(id, result, List.of(Types.URL), a -> accessor.apply(((UrlValue) a[0]).url()))
                .build();
    }

    private static Object parse(String text) {
        try {
            // the request parser validates the URL, but only the general parser handles fragments
            Url.parseRequest(text);
            Url url = Url.parse(text);
            return new UrlValue(url, url.text());
        } catch (UnreadableException e) {
            return new Failure("URL parse error during conversion from string: " + e.message());
        }
    }

    private static PlainMap parseQuery(Url url) {
        PlainMap map = new PlainMap();
        url.values().forEach((key, values) -> map.put(key, new PlainList(new ArrayList<>(values))));
        return map;
    }
}

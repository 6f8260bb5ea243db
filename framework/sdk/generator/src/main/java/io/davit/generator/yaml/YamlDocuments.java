package io.davit.generator.yaml;

import io.davit.model.text.YamlTabs;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Parses YAML into mutable maps, lists and scalars. */
public final class YamlDocuments {

    private YamlDocuments() {}

    /**
     * Returns the documents that are not empty.
     *
     * @param source names the text in error messages
     * @throws IllegalArgumentException if the text is not valid YAML
     */
    public static List<Object> parse(String source, String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(source)
                .setSchema(new CoreSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        List<Object> documents = new ArrayList<>();
        try {
            for (Object document : new Load(settings).loadAllFromString(YamlTabs.toSpaces(text))) {
                if (document != null) {
                    documents.add(document);
                }
            }
        } catch (YamlEngineException e) {
            throw new IllegalArgumentException(source + " is not valid YAML: " + e.getMessage(), e);
        }
        return documents;
    }
}

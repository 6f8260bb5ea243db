package io.davit.registry.watchcache;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A persistent map of objects, sorted by key. An update returns a new map that shares all but a few nodes, so readers
 * need no lock and a snapshot can be retained cheaply.
 *
 * <p>Lookups, updates and {@linkplain #countBefore counting} take logarithmic time.
 */
final class SortedObjects {

    /*
     * A B+ tree whose nodes are copied on the way from a change up to the root. States sit in the leaves; a branch knows the
     * smallest key of each child, and how many states are below it. All leaves are equally deep. A node that outgrows WIDTH is split
     * in half; one that a removal leaves small joins a neighbour, when there is room.
     */

    private static final int MAX_NODE_SIZE = 64;
    private static final int MERGE_THRESHOLD = MAX_NODE_SIZE / 4;

    static final SortedObjects EMPTY = new SortedObjects(new Leaf(new CachedObject[0]));

    private final Node root;

    private SortedObjects(Node root) {
        this.root = root;
    }

    /** Builds a map from objects that are already sorted by key. */
    static SortedObjects of(List<CachedObject> ordered) {
        List<Node> level = new ArrayList<>();
        for (int from = 0; from < ordered.size(); from += MAX_NODE_SIZE) {
            level.add(new Leaf(ordered.subList(from, Math.min(from + MAX_NODE_SIZE, ordered.size()))
                    .toArray(CachedObject[]::new)));
        }
        while (level.size() > 1) {
            List<Node> above = new ArrayList<>();
            for (int from = 0; from < level.size(); from += MAX_NODE_SIZE) {
                above.add(Branch.of(level.subList(from, Math.min(from + MAX_NODE_SIZE, level.size()))
                        .toArray(Node[]::new)));
            }
            level = above;
        }
        return level.isEmpty() ? EMPTY : new SortedObjects(level.getFirst());
    }

    int size() {
        return root.size();
    }

    @Nullable
    CachedObject get(String key) {
        return root.get(key);
    }

    /** Returns a copy with the object added or replaced. */
    SortedObjects with(CachedObject object) {
        Node[] created = root.with(object);
        return new SortedObjects(created.length == 1 ? created[0] : Branch.of(created));
    }

    /** Returns a copy without the key. */
    SortedObjects without(String key) {
        Node left = root.without(key);
        while (left instanceof Branch branch && branch.children.length == 1) {
            left = branch.children[0];
        }
        return left == null ? EMPTY : new SortedObjects(left);
    }

    /** How many keys are smaller than this one. */
    int countBefore(String key) {
        return root.countBefore(key);
    }

    /** Visits the objects in order from a key (inclusive), until the visitor returns false. */
    void visitFrom(String key, Predicate<CachedObject> visitor) {
        root.visitFrom(key, visitor);
    }

    private sealed interface Node {

        int size();

        String firstKey();

        @Nullable
        CachedObject get(String key);

        /** Returns one node, or two if it had to be split. */
        Node[] with(CachedObject object);

        /** Returns null if the node becomes empty. */
        @Nullable
        Node without(String key);

        int countBefore(String key);

        boolean visitFrom(String key, Predicate<CachedObject> visitor);

        /** Returns the number of direct children or objects. */
        int width();

        /** Merges this node with its right sibling. */
        Node merge(Node right);
    }

    private record Leaf(CachedObject[] objects) implements Node {

        @Override
        public int size() {
            return objects.length;
        }

        @Override
        public int width() {
            return objects.length;
        }

        @Override
        public String firstKey() {
            return objects[0].key();
        }

        @Override
        public @Nullable CachedObject get(String key) {
            int at = binarySearch(key);
            return at < 0 ? null : objects[at];
        }

        @Override
        public Node[] with(CachedObject object) {
            int at = binarySearch(object.key());
            if (at >= 0) {
                CachedObject[] replaced = objects.clone();
                replaced[at] = object;
                return new Node[] {new Leaf(replaced)};
            }
            CachedObject[] grown = insert(objects, -at - 1, object);
            if (grown.length <= MAX_NODE_SIZE) {
                return new Node[] {new Leaf(grown)};
            }
            int half = grown.length / 2;
            return new Node[] {
                new Leaf(Arrays.copyOf(grown, half)), new Leaf(Arrays.copyOfRange(grown, half, grown.length))
            };
        }

        @Override
        public @Nullable Node without(String key) {
            int at = binarySearch(key);
            if (at < 0) {
                return this;
            }
            return objects.length == 1 ? null : new Leaf(removeAt(objects, at));
        }

        @Override
        public int countBefore(String key) {
            int at = binarySearch(key);
            return at >= 0 ? at : -at - 1;
        }

        @Override
        public boolean visitFrom(String key, Predicate<CachedObject> visitor) {
            for (int i = countBefore(key); i < objects.length; i++) {
                if (!visitor.test(objects[i])) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public Node merge(Node right) {
            return new Leaf(concat(objects, ((Leaf) right).objects));
        }

        /** Returns the index of the key, or {@code -(insertion point) - 1} if it is absent. */
        private int binarySearch(String key) {
            int low = 0;
            int high = objects.length - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = objects[middle].key().compareTo(key);
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return -low - 1;
        }
    }

    private record Branch(Node[] children, String[] firstKeys, int size) implements Node {

        static Branch of(Node[] children) {
            String[] firsts = new String[children.length];
            int size = 0;
            for (int i = 0; i < children.length; i++) {
                firsts[i] = children[i].firstKey();
                size += children[i].size();
            }
            return new Branch(children, firsts, size);
        }

        @Override
        public int width() {
            return children.length;
        }

        @Override
        public String firstKey() {
            return firstKeys[0];
        }

        @Override
        public @Nullable CachedObject get(String key) {
            return children[childIndex(key)].get(key);
        }

        @Override
        public Node[] with(CachedObject object) {
            int at = childIndex(object.key());
            Node[] created = children[at].with(object);
            Node[] changed = children.clone();
            changed[at] = created[0];
            if (created.length == 1) {
                return new Node[] {of(changed)};
            }
            Node[] grown = insert(changed, at + 1, created[1]);
            if (grown.length <= MAX_NODE_SIZE) {
                return new Node[] {of(grown)};
            }
            int half = grown.length / 2;
            return new Node[] {of(Arrays.copyOf(grown, half)), of(Arrays.copyOfRange(grown, half, grown.length))};
        }

        @Override
        public @Nullable Node without(String key) {
            int at = childIndex(key);
            Node left = children[at].without(key);
            if (left == children[at]) {
                return this;
            }
            if (left == null) {
                return children.length == 1 ? null : of(removeAt(children, at));
            }
            Node[] changed = children.clone();
            changed[at] = left;
            if (left.width() < MERGE_THRESHOLD) {
                changed = mergeSmallChild(changed, at);
            }
            return of(changed);
        }

        @Override
        public int countBefore(String key) {
            int at = childIndex(key);
            int sum = children[at].countBefore(key);
            for (int i = 0; i < at; i++) {
                sum += children[i].size();
            }
            return sum;
        }

        @Override
        public boolean visitFrom(String key, Predicate<CachedObject> visitor) {
            int start = childIndex(key);
            for (int i = start; i < children.length; i++) {
                if (!children[i].visitFrom(key, visitor)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public Node merge(Node right) {
            return of(concat(children, ((Branch) right).children));
        }

        /** The child in which a key is or would be. */
        private int childIndex(String key) {
            int at = Arrays.binarySearch(firstKeys, key);
            return at >= 0 ? at : Math.max(0, -at - 2);
        }

        /** Merges the child at an index with a sibling if both fit in one node. */
        private static Node[] mergeSmallChild(Node[] children, int at) {
            for (int left = Math.max(0, at - 1); left <= Math.min(at, children.length - 2); left++) {
                if (children[left].width() + children[left + 1].width() <= MAX_NODE_SIZE) {
                    Node[] fewer = removeAt(children, left + 1);
                    fewer[left] = children[left].merge(children[left + 1]);
                    return fewer;
                }
            }
            return children;
        }
    }

    private static <T> T[] insert(T[] array, int at, T element) {
        T[] grown = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, at, grown, at + 1, array.length - at);
        grown[at] = element;
        return grown;
    }

    private static <T> T[] removeAt(T[] array, int at) {
        T[] fewer = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, at + 1, fewer, at, array.length - at - 1);
        return fewer;
    }

    private static <T> T[] concat(T[] left, T[] right) {
        T[] both = Arrays.copyOf(left, left.length + right.length);
        System.arraycopy(right, 0, both, left.length, right.length);
        return both;
    }
}

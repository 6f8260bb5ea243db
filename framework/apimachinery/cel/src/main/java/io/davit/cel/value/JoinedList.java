package io.davit.cel.value;

/** A lazy concatenation of two lists. */
final class JoinedList extends ListValue {

    /** Deeper chains are flattened, so that reading cannot overflow the stack. */
    private static final int MAX_DEPTH = 50;

    private final ListValue first;
    private final ListValue second;
    private final int depth;

    JoinedList(ListValue first, ListValue second) {
        this.first = flattenIfTooDeep(first);
        this.second = flattenIfTooDeep(second);
        this.depth = 1 + Math.max(depth(this.first), depth(this.second));
    }

    @Override
    public int size() {
        return first.size() + second.size();
    }

    @Override
    public Object get(int index) {
        int boundary = first.size();
        return index < boundary ? first.get(index) : second.get(index - boundary);
    }

    private static ListValue flattenIfTooDeep(ListValue list) {
        return depth(list) >= MAX_DEPTH ? PlainList.of(list) : list;
    }

    private static int depth(ListValue list) {
        return list instanceof JoinedList joined ? joined.depth : 0;
    }
}

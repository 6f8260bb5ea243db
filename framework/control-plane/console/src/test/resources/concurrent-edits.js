// Makes two random edits of a random object, merges them, and checks the result entry by entry. Each entry has an ID, so the check needs no diff.
globalThis.checkConcurrentEdits = async (firstSeed, count) => {
  const { merge } = await import('./model/merge.js');
  const { pathText, same } = await import('./model/changes.js');

  // Each collection has a path, and builds the entry for an ID and a value. Those without a key are merged by position.
  const container = ['spec', 'containers', 0];
  const collections = [
    { path: ['metadata', 'labels'], isMap: true },
    { path: ['spec', 'template', 'metadata', 'annotations'], isMap: true },
    { path: [...container, 'env'], key: 'name', entry: (id, value) => ({ name: id, value }) },
    { path: [...container, 'volumeMounts'], key: 'mountPath', entry: (id, value) => ({ name: 'data', mountPath: id, subPath: value }) },
    { path: ['spec', 'ports'], key: 'name', entry: (id, value) => ({ name: id, limit: 2n ** 60n + BigInt(value) }) },
    { path: [...container, 'args'], entry: (id, value) => `--${id}=${value}` },
    { path: ['spec', 'rules'], entry: (id, value) => ({ host: id, weight: value }) },
  ];
  const nameOf = ({ path }) => pathText(path).replace('[0]', '[name=app]');
  const at = (object, path) => path.reduce((value, step) => value?.[step], object);

  // As the API server does, it omits what is empty.
  const toObject = state => {
    const object = { metadata: {}, spec: { containers: [{ name: 'app' }] } };
    collections.forEach(({ path, isMap, entry }, index) => {
      if (!state[index].length) return;
      const parent = path.slice(0, -1).reduce((value, step) => (value[step] ??= {}), object);
      parent[path.at(-1)] = isMap ? Object.fromEntries(state[index]) : state[index].map(pair => entry(...pair));
    });
    return object;
  };

  const totals = { failures: [], merged: 0, collided: 0 };
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    let state = Math.imul(seed, 0x9e3779b1);
    const random = bound => {
      state = (Math.imul(state, 1664525) + 1013904223) | 0;
      return (state >>> 16) % bound;
    };
    const base = collections.map(() => Array.from({ length: random(5) }, (_, index) => [`old${index}`, '0']));
    const edit = side => base.map((original, index) => {
      const pairs = [...original];
      for (let left = random(4); left > 0; left--) {
        const [action, position] = [random(3), random(pairs.length + 1)];
        const id = collections[index].key && random(4) === 0 ? 'shared' : `${side}${left}`;
        if (action === 0 && !pairs.some(([other]) => other === id)) pairs.splice(position, 0, [id, String(random(2))]);
        if (action === 1) pairs.splice(position, 1);
        if (action === 2 && position < pairs.length) pairs[position] = [pairs[position][0], String(1 + random(2))];
      }
      return pairs;
    });
    const [mine, theirs] = [edit('my'), edit('their')];
    const latest = toObject(theirs);
    const { merged: saved, collisions } = merge(toObject(base), toObject(mine), latest);

    collections.forEach((collection, index) => {
      const { path, isMap, key, entry = (id, value) => [id, value] } = collection;
      const sides = [base, mine, theirs].map(side => new Map(side[index]));
      const found = isMap ? Object.entries(at(saved, path) ?? {}) : at(saved, path) ?? [];
      const reported = collisions.map(pathText).filter(text => text.startsWith(nameOf(collection)));
      const fail = problem => totals.failures.push(`seed ${seed}, ${nameOf(collection)}: ${problem}: ${JSON.stringify([...sides.map(side => [...side].join(' ')), found, reported])}`);
      const ids = [...new Set(sides.flatMap(side => [...side.keys()]))];
      const colliding = ids.filter(id => new Set(sides.map(side => side.get(id))).size === 3);
      const expected = ids.map(id => [id, sides[sides[0].get(id) === sides[1].get(id) ? 2 : 1].get(id)]).filter(([, value]) => value !== undefined);
      const positionOf = pair => found.findIndex(each => same(each, entry(...pair)));
      totals[reported.length ? 'collided' : 'merged']++;

      if (colliding.length && !reported.length) fail('a collision is not reported');
      if (!isMap && !key && reported.length) {
        // Without keys, edits of neighbors can also collide. That takes an edit on both sides, and loses none of mine.
        if (same(base[index], mine[index]) || same(base[index], theirs[index])) fail('a collision without two edits');
        if (mine[index].some(([id, value]) => sides[0].get(id) !== value && positionOf([id, value]) < 0)) fail('my change is lost');
        return;
      }
      if (reported.length !== colliding.length) fail('a false collision');
      if (found.length !== expected.length || expected.some(pair => positionOf(pair) < 0)) fail('a change is lost');
      for (const side of isMap || sides[1].has('shared') ? [] : sides.slice(1)) {
        const positions = [...side.keys()].flatMap(id => expected.filter(([other]) => other === id)).map(positionOf);
        if (positions.some((position, next) => position < positions[next - 1])) fail('an order is lost');
      }
    });
  }
  return { ...totals, failures: totals.failures.slice(0, 8) };
};

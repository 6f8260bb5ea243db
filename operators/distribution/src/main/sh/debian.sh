# The Debian package: the files of the image davit, without its base, and systemd units.

make_debian_package() {
  local root=$layers/debian architecture version=${VERSION/-/\~} layer
  architecture=$(dpkg --print-architecture)
  cp -r "$sources/debian" "$root"
  chmod 600 "$root/etc/default/davit-node" # it may hold a join token
  for layer in "$layers/runtime" "$layers"/davit/*; do
    cp -al "$layer/." "$root/"
  done
  mkdir -p "$root/usr/share/doc/davit"
  cat target/licenses/davit/{NOTICE,LICENSE,THIRD-PARTY-LICENSES.txt} >"$root/usr/share/doc/davit/copyright"
  sed -i "s/@version@/$version/; s/@architecture@/$architecture/; s/@size@/$(du -sk --apparent-size "$root/usr" | cut -f 1)/" "$root/DEBIAN/control"
  chmod -R u=rwX,go=rX "$root/usr"
  chmod 755 "$root/usr/bin/davit"
  # An AOT cache is only valid for jars with their original modification times.
  find "$root" -exec touch -h -d "$TIMESTAMP" {} +
  SOURCE_DATE_EPOCH=$(date -d "$TIMESTAMP" +%s) dpkg-deb --root-owner-group -Zzstd -z3 --build "$root" "$dist/davit_${version}_$architecture.deb"
  rm -rf "$root"
}

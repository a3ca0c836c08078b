/* Sorts the Rust functions by name, so that those of one module lie together. Linux maps a binary in large pieces, so
   Postern then needs less memory. */
SECTIONS {
  .text.sorted : { *(SORT_BY_NAME(.text._R*)) }
} INSERT AFTER .text;

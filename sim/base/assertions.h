/* meson.build includes this before each source, so that assertions stay on even if
 * CFLAGS has -DNDEBUG. An option -UNDEBUG would come too early for that, and ccache
 * cannot read -Wp,-UNDEBUG. */
#undef NDEBUG

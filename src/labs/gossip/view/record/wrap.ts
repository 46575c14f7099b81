/** Places the entries of a legend from left to right, in lines of this width. */
export function wrap<T>(entries: readonly T[], widthOf: (entry: T) => number, width: number, gap: number) {
  let end = 0
  let line = 0
  return entries.map((entry) => {
    const own = widthOf(entry)
    if (end > 0 && end + own > width) [end, line] = [0, line + 1]
    const x = end
    end += own + gap
    return { entry, x, line }
  })
}

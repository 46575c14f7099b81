/**
 * The origins that may send messages to this lab, from the `allow` parameter (repeated, or separated by commas). Empty
 * means none. `null` is a page from disk. Other pages without an origin send it too, but only the frame's parent is
 * heard, and that wrote the list.
 */
export function readOrigins(said: readonly string[]): { origins: Set<string>; problems: string[] } {
  const origins = new Set<string>()
  const problems: string[] = []
  for (const one of said.flatMap((value) => value.split(',')).filter((value) => value !== '')) {
    if (isOrigin(one) || one === 'null') origins.add(one)
    else
      problems.push(
        `allow: expected an origin such as https://slides.example, without a path or a slash at its end, found “${one.slice(0, 80)}”.`,
      )
  }
  return { origins, problems }
}

function isOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false
  const { protocol, origin } = new URL(text)
  return (protocol === 'https:' || protocol === 'http:') && origin === text && !text.includes('*')
}

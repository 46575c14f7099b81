/** A text without the straight or curly quotes around it. */
export const unquoted = (text: string): string => (/^(?:".*"|'.*'|“.*”|‘.*’)$/s.test(text) ? text.slice(1, -1) : text)

import { lexer, type Token, type Tokens } from 'marked'

/** Markdown as the plain text of a notes pane, with a line for each paragraph and list item. */
export const notesText = (markdown: string): string => printable(blocks(lexer(markdown)).join('\n'))

function blocks(tokens: readonly Token[]): string[] {
  return tokens.flatMap((token) => {
    if (token.type === 'space') return []
    if (token.type === 'blockquote') return blocks(token.tokens ?? [])
    if (token.type !== 'list') return inline(token)
    const { items, ordered, start } = token as Tokens.List
    return items.map((item, i) => `${ordered ? `${Number(start) + i}.` : '•'} ${blocks(item.tokens).join('\n')}`)
  })
}

function inline(token: Token): string {
  if (token.type === 'br') return '\n'
  const { tokens, text = token.raw } = token as { tokens?: Token[]; text?: string }
  const words = tokens?.map(inline).join('') ?? (token.type === 'text' ? text.replaceAll('\n', ' ') : text)
  return token.type === 'link' && token.href !== words ? `${words} (${token.href})` : words
}

/** Drops what XML cannot hold. One such character would make the whole file unreadable. */
export const printable = (text: string): string => text.replaceAll(/(?![\n\t])[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, '')

/** Names and values stay text. */
export const asMarkdown = (paragraphs: readonly string[]): string =>
  paragraphs.join('\n\n').replaceAll(/[\\`*_~[\]<>&#|.@:]/g, '\\$&')

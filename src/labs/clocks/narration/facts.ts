export const FACT = { refused: 'stamp too far ahead' } as const

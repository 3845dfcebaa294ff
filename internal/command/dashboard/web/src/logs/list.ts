// The lines that the page has of a log, which can be much longer. Older and newer ones are loaded when they are needed.
import type { LogLine } from '../types'

/** most is how many lines the page keeps. */
export const most = 5000

const key = (line: LogLine) => line.time + line.pod + line.text

/** append adds newer lines. What is already there, or too old, is left out. */
export function append(lines: LogLine[], newer: LogLine[]): LogLine[] {
  const known = new Set(lines.slice(-newer.length - 50).map(key))
  return [...lines, ...newer.filter((line) => !known.has(key(line)))].slice(-most)
}

/** prepend adds older lines, and drops the newest if there are too many. */
export function prepend(lines: LogLine[], older: LogLine[]): LogLine[] {
  const known = new Set(lines.slice(0, 50).map(key))
  return [...older.filter((line) => !known.has(key(line))), ...lines].slice(0, most)
}

/** visible returns the indexes of the rows that can be seen, and some around them. */
export function visible(top: number, height: number, rowHeight: number, count: number): [number, number] {
  const around = 10
  const first = Math.max(0, Math.floor(top / rowHeight) - around)
  return [first, Math.min(count, Math.ceil((top + height) / rowHeight) + around)]
}

/** continues reports whether newer lines begin before the present ones end, so that none is missing between them. */
export function continues(lines: LogLine[], newer: LogLine[]): boolean {
  const last = lines.at(-1)
  return !last || newer.some((line) => key(line) === key(last))
}

/** shift returns by how many rows lines have moved down, or nothing if all of them are different. */
export function shift(before: LogLine[], after: LogLine[]): number | undefined {
  if (!before.length || !after.length) return undefined
  const down = after.indexOf(before[0])
  if (down >= 0) return down
  const up = before.indexOf(after[0])
  return up >= 0 ? -up : undefined
}

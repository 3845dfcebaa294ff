// Times for people. Times of day are local.
const two = (n: number) => String(n).padStart(2, '0')

export function clock(time: number | string, precision: 'minute' | 'second' | 'milli' = 'second'): string {
  const date = new Date(time)
  let text = `${two(date.getHours())}:${two(date.getMinutes())}`
  if (precision !== 'minute') text += `:${two(date.getSeconds())}`
  if (precision === 'milli') text += `.${String(date.getMilliseconds()).padStart(3, '0')}`
  return text
}

export function day(time: number | string): string {
  const date = new Date(time)
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`
}

/** moment returns the time of day, with the date if it is not today. */
export function moment(time: number | string, now = Date.now()): string {
  return day(time) === day(now) ? clock(time) : `${day(time)} ${clock(time)}`
}

const units: [string, number][] = [
  ['d', 86400],
  ['h', 3600],
  ['min', 60],
]

/** duration returns a number of seconds such as 1.5 s, 12 min or 3 h. */
export function duration(seconds: number): string {
  for (const [unit, size] of units) {
    if (seconds >= size) return `${Math.floor(seconds / size)} ${unit}`
  }
  return seconds < 10 ? `${Math.round(seconds * 10) / 10} s` : `${Math.round(seconds)} s`
}

/** ticks returns round times in a period, at most as many as wanted. */
export function ticks(from: number, to: number, most: number): number[] {
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400]
  const step = 1000 * (steps.find((seconds) => (to - from) / 1000 / seconds <= most) ?? 86400)
  const offset = new Date(from).getTimezoneOffset() * 60_000 // days and hours begin at the local time
  const list = []
  for (let time = Math.ceil((from - offset) / step) * step + offset; time <= to; time += step) list.push(time)
  return list
}

/** tickLabels returns what is written at ticks: the date at midnight, and seconds only if they are needed. */
export function tickLabels(times: number[]): string[] {
  const precision = times.some((time) => time % 60_000) ? 'second' : 'minute'
  return times.map((time) => (clock(time) === '00:00:00' ? day(time).slice(5) : clock(time, precision)))
}

/** byTime sorts by time. The server writes more digits than a Date has, and leaves out zeros. */
export const byTime = (a: { time: string }, b: { time: string }): number =>
  Date.parse(a.time) - Date.parse(b.time) || (a.time < b.time ? -1 : Number(a.time > b.time))

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { LogLine, Mark } from '../types'
import { choose, link, useAddress } from '../address'
import { explain } from '../api'
import { Line } from '../logs/line'
import { useLines } from '../logs/source'
import { byTime, moment } from '../time'

/** shown is how many lines there are on each side of a moment. */
const shown = 50

/** Around shows the log lines before and after a moment, or the newest ones. The marks are those of the time axis. */
export function Around({ at, marks }: { at: number; marks: Mark[] }) {
  const { query } = useAddress()
  const all = query.get('lines') === 'all'
  const on = query.get('on') ?? ''
  const settled = useSettled(at)
  const time = settled ? new Date(settled).toISOString() : ''
  const filter = new URLSearchParams({ ...(on && { service: on }), ...(!all && { level: 'warn' }) }).toString()
  const { lines: found, trouble, note, loading } = useLines(filter, time, true)
  const lines = useMemo(() => withMarks(found, marks, settled), [found, marks, settled])
  const after = settled ? lines.findIndex((line) => Date.parse(line.time) > settled) : -1
  const list = useRef<HTMLOListElement>(null)
  useLayoutEffect(() => {
    const here = list.current?.querySelector<HTMLElement>('.here')
    if (here) list.current!.scrollTop = here.offsetTop - list.current!.offsetTop - list.current!.clientHeight / 2
  }, [lines])
  return (
    <section class="around" aria-label="Log">
      <div class="controls">
        <h2>
          {at ? `Logs around ${moment(at)}` : 'Latest'}
          {on && ` of ${on}`}
        </h2>
        <select
          aria-label="Lines"
          value={all ? 'all' : ''}
          onChange={(event) => choose({ lines: event.currentTarget.value })}
        >
          <option value="">events, warnings and errors</option>
          <option value="all">all lines</option>
        </select>
        <a href={link('/logs', { service: on, level: all ? '' : 'warn', at: time })}>Open in logs</a>
        <span class="soft">{trouble ? explain(trouble) : note}</span>
      </div>
      {!loading && !trouble && lines.length === 0 && <p class="soft">There are no such lines.</p>}
      <ol class="lines" ref={list} tabIndex={0} aria-label="Log lines">
        {lines.map((line, i) => (
          <li key={line.time + line.pod + i} class={i === after ? 'here' : ''}>
            <Line line={line} />
          </li>
        ))}
      </ol>
    </section>
  )
}

/** withMarks adds the marks to the lines: in the order of time around a moment, or else the newest first. */
function withMarks(lines: LogLine[], marks: Mark[], at: number): LogLine[] {
  const known = new Set(lines.filter((line) => line.event).map((line) => line.time))
  const events = marks.filter((mark) => !known.has(mark.time)).map((mark) => ({ ...mark, pod: mark.pod ?? '' }))
  const all = [...lines, ...events].sort(byTime)
  if (!at) return all.slice(-2 * shown).reverse()
  const middle = all.findIndex((line) => Date.parse(line.time) > at)
  const end = (middle < 0 ? all.length : middle) + shown
  return all.slice(Math.max(0, end - 2 * shown), end)
}

/** useSettled returns a value once it has not changed for a moment, so that a moving slider requests nothing. */
function useSettled(value: number): number {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), 250)
    return () => clearTimeout(timer)
  }, [value])
  return value === 0 ? 0 : settled || value
}

import './metrics.css'
import { useState } from 'preact/hooks'
import type { Chart as ChartData, Line, Metrics as Data } from '../types'
import { choose, link, useAddress } from '../address'
import { useFetch } from '../api'
import { px, useSize } from '../size'
import { Ticks } from '../ticks'
import { moment } from '../time'
import { amount } from '../units'
import { Content } from './table'

const spans: [string, string][] = [
  ['10 minutes', '600'],
  ['1 hour', '3600'],
  ['6 hours', '21600'],
  ['1 day', '86400'],
  ['7 days', '604800'],
]

/** Metrics has ready charts of the databases and apps. The pointer shows the values of a moment in all of them. */
export function Metrics() {
  const span = useAddress().query.get('span') ?? '600'
  const loaded = useFetch<Data>(link('/api/metrics', { span }), 15_000)
  const [at, setAt] = useState<number>()
  return (
    <Content loaded={loaded}>
      {({ collected, start, end, charts, unread }) =>
        collected ? (
          <>
            <div class="controls">
              <select
                aria-label="Period"
                value={span}
                onChange={(event) => choose({ span: event.currentTarget.value })}
              >
                {spans.map(([name, value]) => (
                  <option key={value} value={value}>
                    {name}
                  </option>
                ))}
              </select>
              <span class="soft">
                {at === undefined
                  ? 'Latest values'
                  : moment(Date.parse(start) + at * (Date.parse(end) - Date.parse(start)))}
              </span>
            </div>
            {unread.length > 0 && (
              <p class="sorry">
                Not read now: {unread.join(', ')}. After a change of the secrets, run <code>pawskind up</code>
              </p>
            )}
            <div class="charts" onPointerLeave={() => setAt(undefined)}>
              {charts.map((chart) => (
                <Chart
                  key={chart.title}
                  chart={chart}
                  from={Date.parse(start)}
                  to={Date.parse(end)}
                  at={at}
                  show={setAt}
                />
              ))}
            </div>
          </>
        ) : (
          <p class="sorry">
            Metrics are not collected. To start that: <code>pawskind up --with metrics</code>
          </p>
        )
      }
    </Content>
  )
}

const height = 90

interface Props {
  chart: ChartData
  from: number
  to: number
  /** at is the shown moment as a part of the period; the latest one if it is not set. */
  at?: number
  show: (at: number) => void
}

function Chart({ chart, from, to, at, show }: Props) {
  const { element, width } = useSize<HTMLDivElement>()
  const lines = chart.lines.toSorted((a, b) => a.name.localeCompare(b.name))
  const top = Math.max(chart.unit === '%' ? 100 : 0, ...lines.flatMap((line) => line.values))
  return (
    <section aria-label={chart.title}>
      <h2>{chart.title}</h2>
      <div
        class="plot"
        ref={element}
        onPointerMove={(event) => {
          const box = event.currentTarget.getBoundingClientRect()
          show(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)))
        }}
      >
        <svg width={width} height={height} aria-hidden="true">
          {lines.map((line, i) => (
            <path key={line.name} class={`line${i % 5}`} d={path(line.values, width, top || 1)} />
          ))}
        </svg>
        {lines.length > 0 && <span class="top soft">{text(top, chart.unit)}</span>}
        {at !== undefined && <div class="cursor" style={{ left: px(at * width) }} />}
        <div class="ticks" aria-hidden="true">
          <Ticks from={from} to={to} width={width} />
        </div>
      </div>
      <p class="legend">
        {lines.length === 0 && <span class="soft">No values yet</span>}
        {lines.map((line, i) => (
          <span key={line.name}>
            {line.name && <i class={`line${i % 5}`} />} {line.name} <b>{text(valueAt(line, at), chart.unit)}</b>
          </span>
        ))}
      </p>
    </section>
  )
}

/** path draws the values from left to right. Where there is none, the line is interrupted. */
function path(values: number[], width: number, top: number): string {
  let pen = 'M'
  return values
    .map((value, i) => {
      if (value === null) {
        pen = 'M'
        return ''
      }
      const point = `${pen}${((i / (values.length - 1)) * width).toFixed(1)} ${(height - 2 - (value / top) * (height - 14)).toFixed(1)}`
      pen = 'L'
      return point
    })
    .join('')
}

function valueAt({ values }: Line, at?: number): number | undefined {
  if (at === undefined) return values.findLast((value) => value !== null)
  return values[Math.round(at * (values.length - 1))] ?? undefined
}

function text(value: number | undefined, unit?: string): string {
  if (value === undefined) return '–'
  if (unit === 'B') return amount(value)
  if (unit === '%') return `${Math.round(value)} %`
  if (unit === 's') return `${(value * 1000).toPrecision(2).replace(/\.0$/, '')} ms`
  return value < 10 ? String(Number(value.toFixed(1))) : String(Math.round(value))
}

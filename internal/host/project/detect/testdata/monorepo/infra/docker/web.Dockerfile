FROM node:24-alpine AS build
WORKDIR /repo
COPY . .
RUN npm run build --workspace apps/web

FROM node:24-alpine
COPY --from=build /repo/apps/web/.next ./.next
EXPOSE 3000
CMD ["node", "server.js"]
